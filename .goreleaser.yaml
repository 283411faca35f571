# Run by `make dist`, which builds the playground and sets VERSION, COMMIT and ONLY.
# It is a snapshot in GoReleaser's terms: it needs no tag or remote and publishes nothing.
version: 2
project_name: isrgrade

snapshot:
  version_template: "{{ .Env.VERSION }}"

builds:
  - &build
    id: linux-amd64
    main: ./cmd/isrgrade
    env: [CGO_ENABLED=0]
    flags: [-trimpath]
    tags: [playground]
    ldflags: ["-s -w -X main.commit={{ .Env.COMMIT }}"]
    targets: [linux_amd64]
  - <<: *build
    id: others
    skip: '{{ ne .Env.ONLY "" }}'
    targets: [linux_arm64, darwin_amd64, darwin_arm64, windows_amd64, windows_arm64]

archives:
  - name_template: "{{ .ProjectName }}_{{ .Version }}_{{ .Os }}_{{ .Arch }}"
    formats: [tar.gz]
    format_overrides:
      - goos: windows
        formats: [zip]
    # The manual, and what its pages link to.
    files: [LICENSE, README.md, CHANGELOG.md, docs/*.md, docs/*/*.md, docs/pictures/*, deploy/*, runner/README.md,
      submissions/README.md, cases/isr/dialects/course.yaml]

checksum:
  name_template: checksums.txt

changelog:
  disable: true
