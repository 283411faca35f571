# `make help` lists the targets whose comment starts with ##. Most of the others are steps of those, or of .ci/run.

BIN := bin/isrgrade
PREFIX ?= $(HOME)/.local
PLAYGROUND := internal/playground/playground.wasm.gz
VERSION = $(shell sed -n 's/^const Version = "\(.*\)"$$/\1/p' cmd/isrgrade/internal/console/console.go)
COMMIT = $(shell test -e .git && git describe --always --dirty --abbrev=12 --exclude='*' 2>/dev/null)
GORELEASER ?= $(if $(shell command -v goreleaser),goreleaser,go run github.com/goreleaser/goreleaser/v2@v2.20.7)

# The compiler, the linters and the tests all take less CPU time with this setting, which isrgrade itself uses too.
export GOGC ?= 400
# Without the clone's path in the compiled packages, a clone at another path finds them in Go's cache.
export GOFLAGS := $(filter-out -trimpath,$(shell go env GOFLAGS)) -trimpath

.PHONY: help help-measure build install install-check dist dist-check demo playground generate golden screenshot clean
.PHONY: test integration integration-tests integration-oracle integration-kotlin integration-dotnet integration-wine race race-class fuzz mutation
.PHONY: student-check image-check moodle consumers lint lint-python lint-support verify

list-targets = grep -E '^[a-z-]+:.*\#\# ' $(1) | sed -E 's/:.*\#\# /\t/' | expand -t 16
help:
	@$(call list-targets,Makefile)

# .goreleaser.yaml and the tests compile with the same flags, and so share Go's cache.
build: $(PLAYGROUND) ## build bin/isrgrade
	CGO_ENABLED=0 go build -tags playground -ldflags '-X main.commit=$(COMMIT)' -o $(BIN) ./cmd/isrgrade

# Some shells pass PREFIX=~/dir on without expanding the tilde.
install: bindir = $(DESTDIR)$(if $(filter ~ ~/%,$(firstword $(PREFIX))),$(HOME)$(shell echo '$(PREFIX)' | cut -c2-),$(PREFIX))/bin
install: build ## install isrgrade in PREFIX/bin (default ~/.local/bin)
	mkdir -p "$(bindir)"
	install -m 755 $(BIN) "$(bindir)/isrgrade"
	@case ":$$PATH:" in *":$(bindir):"*) ;; *) echo 'To run it by name: export PATH="$(bindir):$$PATH"' ;; esac

install-check: # install from a clone of HEAD, delete the clone, and use the program
	.ci/install-check

student-check: # try a student's first commands
	.ci/student

dist: $(PLAYGROUND) ## build the release archives in dist/; ONLY=linux-amd64 builds just that one
	$(if $(filter-out linux-amd64,$(ONLY)),$(error ONLY=$(ONLY): the only value is linux-amd64))
	VERSION=$(VERSION) COMMIT=$(COMMIT) ONLY=$(ONLY) $(GORELEASER) release --snapshot --clean

dist-check: # build the Linux amd64 archive, unpack it, and use it without Go
	$(MAKE) dist ONLY=linux-amd64
	.ci/dist-check $(VERSION)

# The programs are in Go, because whoever has built isrgrade has that compiler.
demo: build ## check programs with the four classic mistakes, and a right one
	@for mistake in shrink-at-limit lenient-shrink no-second-branch early-rejoin; do \
		echo "\$$ isrgrade check submissions/isr/wrong_answer/$$mistake.go"; \
		$(BIN) check submissions/isr/wrong_answer/$$mistake.go; test $$? -eq 1 || exit 1; echo; \
	done
	@echo '$$ isrgrade check submissions/isr/accepted/leader.go'
	@$(BIN) check submissions/isr/accepted/leader.go

# The tiers of tests; see internal/testing/tier. .ci/run sets TEST_LOGS to a folder, to find the skipped tests.
GOTEST = go run gotest.tools/gotestsum@v1.13.0 --format pkgname --format-hide-empty-pkg$(if $(TEST_LOGS), --jsonfile '$(TEST_LOGS)/$@.json')
# Property tests get the same inputs in every run. Another value tries other inputs.
export RAPID_SEED ?= 1
# Without cgo the tests share their compiled packages with the binary that they build. `make lint` runs vet.
QUICK := -vet=off -timeout 1h -skip '^Test(Integration|Eval)'
# Some tests mostly wait, hence one more process than there are processors.
PROCESSES = -p $$(($$(getconf _NPROCESSORS_ONLN) + 1))

test: ## run the quick tests; they need only Go
	CGO_ENABLED=0 $(GOTEST) -- $(PROCESSES) $(QUICK) ./cmd/... ./grader/class ./runner ./...
	@echo 'Not run: the slower tests of `make integration` and `make eval`.'

integration: ## test all languages, hostile programs, the browser, the docs' commands, and Kafka itself
	$(MAKE) race
	$(MAKE) integration-tests
	$(MAKE) integration-oracle

# The slowest packages come first, or they would end the run alone.
PACKAGES := ./cmd/... ./grader/submission ./runner/... ./grader/report/... ./...
LATER := Test(Integration|Sampled)
# The go command would link the tests of every package, even if it then runs none of them.
with-later-tests = $$(go list $(1) | sed 's/^isrgrade/./' | while read -r dir; do grep -sqE '^func $(LATER)' $$dir/*_test.go && echo $$dir; done)
integration-tests: # only the tests that `make test` leaves out or samples, of all packages or of PACKAGES
	@CGO_ENABLED=0 ISRGRADE_TIER=integration $(GOTEST) -- -vet=off $(PROCESSES) -timeout 2h -run '^$(LATER)' $(call with-later-tests,$(PACKAGES))

integration-oracle:
	@if command -v javac >/dev/null && command -v mvn >/dev/null; then $(MAKE) oracle ORACLE=200; \
	else echo 'Skipped: the comparison with Kafka itself needs JDK 25 and Maven.'; fi

KOTLIN_TESTS := ^TestIntegration(AcceptedSubmissions|CompileErrorIs|HarmlessChanges|ManualCommands|NamesOfFiles)/kt$$|^TestIntegrationSourceFileOfEveryLanguage//kt$$
integration-kotlin: # only the integration tests of Kotlin programs
	CGO_ENABLED=0 ISRGRADE_TIER=integration $(GOTEST) -- -vet=off -timeout 1h -run '$(KOTLIN_TESTS)' ./cmd/isrgrade/e2e ./grader/class ./runner/toolchain

integration-dotnet: # only the tests that need the .NET SDK
	CGO_ENABLED=0 ISRGRADE_TIER=integration $(GOTEST) -- -vet=off -timeout 1h -run '^TestIntegrationDotnet$$' ./cmd/isrgrade/e2e

out/.windows:
	.ci/wine-tools "$$PWD/$@"

integration-wine: out/.windows # check programs with the Windows builds of their tools under Wine; needs micromamba
	CGO_ENABLED=0 ISRGRADE_TIER=integration ISRGRADE_WINE_TOOLS="$$PWD/out/.windows" $(GOTEST) -- -vet=off -timeout 30m -run LanguagesUnderWine ./cmd/isrgrade/e2e

# The test adds its courses and users to the site, and leaves them there.
ISRGRADE ?= $(BIN)
moodle: $(if $(filter $(BIN),$(ISRGRADE)),build) ## play a term for each row of a table of settings, on a Moodle on loopback
	$(if $(and $(MOODLE_CONFIG),$(MOODLE_ADDRESS)),,$(error give MOODLE_CONFIG and MOODLE_ADDRESS; see contributing.md))
	CGO_ENABLED=0 ISRGRADE='$(abspath $(ISRGRADE))' MOODLE_CONFIG='$(abspath $(MOODLE_CONFIG))' MOODLE_ADDRESS='$(MOODLE_ADDRESS)' \
		go test -vet=off -count=1 -timeout 1h -run 'OnARealMoodle/$(ROWS)' ./internal/testing/realmoodle

image-check: # build deploy/Dockerfile with docker or podman, and grade each language in it
	.ci/image-check

# Sampled tests, and further rounds of a property, repeat the same calls with other data, and so would only add time.
RACE = CGO_ENABLED=1 RAPID_CHECKS=5 $(GOTEST) -- -race -vet=off -timeout 1h -skip '^Test(Integration|Eval|Sampled)'
race: race-class # run the quick tests of the concurrent packages under the race detector
	$(RACE) ./grader/class/batch ./runner ./grader ./grader/submission ./grader/internal/analysis/locate ./runner/driver/warm

# Only these files have several workers, or several requests to Moodle at once. They write the pages concurrently too.
CONCURRENT := $(addprefix grader/class/,run_test.go key_test.go moodle_batch_test.go moodle_send_test.go moodle_surprise_test.go)
race-class:
	$(RACE) -run "^($$(sed -nE 's/^func (Test[A-Za-z0-9_]+).*/\1/p' $(CONCURRENT) | paste -sd '|' -))$$" ./grader/class

# In this order, since each pool is chosen for what the one before leaves.
STORED := shortest long rare walks
generate: ## search the stored traces and walks anew (generate-PART does one; TRACK=ID one track)
	for part in $(STORED); do $(MAKE) generate-$$part || exit 1; done

generate-%:
	go run ./grader/internal/analysis/stored/generate -track '$(TRACK)' $*

FUZZTIME ?= 20s
fuzz: ## run every fuzz target for FUZZTIME (default 20s)
	@for target in $$(grep -rhoE '^func Fuzz[A-Za-z]+' --include=*_test.go . | cut -c6- | sort -u); do \
		dir=$$(dirname $$(grep -rlE "^func $$target\(" --include=*_test.go .)); \
		echo "$$target in $$dir"; go test -run='^$$' -fuzz="^$$target$$" -fuzztime=$(FUZZTIME) $$dir || exit 1; \
	done

mutation: ## list the dropped conditions that the tests miss, in PACKAGE or in the files changed SINCE a commit
	CGO_ENABLED=0 SINCE='$(SINCE)' .ci/mutation $(PACKAGE)

consumers: # fetch the JUnit schema and the TAP parser that the reports are tested against
	mkdir -p out/consumers
	python3 -m pip download --quiet --no-deps --no-binary :all: -d out/consumers pytest==9.2.0
	tar -xzf out/consumers/pytest-9.2.0.tar.gz -O pytest-9.2.0/testing/example_scripts/junit-10.xsd \
		> out/consumers/junit-10.xsd
	npm install --silent --no-fund --no-audit --prefix out/consumers tap-parser@18.3.4

# A starter must compile with an older Go, and its fields are for the student to use.
OUR_PACKAGES = $$(go list ./... | grep -v /starters/)
lint: lint-python lint-support ## gofmt, go vet, go fix, staticcheck
	@test -z "$$(gofmt -l $$(git ls-files '*.go'))" || { gofmt -l $$(git ls-files '*.go'); exit 1; }
	CGO_ENABLED=0 go vet ./...
	CGO_ENABLED=0 go fix -diff $(OUR_PACKAGES)
	CGO_ENABLED=0 go run honnef.co/go/tools/cmd/staticcheck@v0.8.2 $(OUR_PACKAGES)

lint-support: # the compilers' warnings on the Java, C and JavaScript that isrgrade embeds, and on the tests' PHP
	gcc -Wall -Wextra -Werror -fsyntax-only runner/source/sourceline/support/debug.c
	node --check runner/source/sourceline/support/loop.cjs
	for file in runner/driver/node/*.cjs; do node --check $$file || exit 1; done
	php -l internal/testing/realmoodle/testdata/term.php
	javac --release 8 -Xlint:all,-options -Werror -d out/.lint-java runner/driver/*.java
	javac --release 11 -Xlint:all,-options -Werror -d out/.lint-java runner/source/sourceline/support/IsrgradeLoop.java

PYTHON = $(shell git ls-files 'grader/internal/*.py' 'runner/driver/*.py' 'runner/source/*.py' 'internal/*.py' 'bench/mutants/*.py' 'cmd/isrgrade/internal/export/*.py')
# The dot keeps the go command out of the environment.
lint-python: # ruff and mypy on the Python that isrgrade embeds
	test -x out/.lint/bin/mypy || { python3 -m venv out/.lint && out/.lint/bin/pip install --quiet ruff==0.17.8 mypy==2.5.0; }
	out/.lint/bin/ruff check --no-cache --target-version py38 $(PYTHON)
	out/.lint/bin/mypy --strict --cache-dir out/.lint/cache $(PYTHON)

# Only the Linux runner has code for each architecture. `make dist` builds all six.
verify: lint ## lint, vet for the other systems, check the workflows, and use the Go module from outside
	GOOS=linux GOARCH=arm64 go build ./runner/...
	GOOS=darwin GOARCH=arm64 go vet ./...
	GOOS=windows GOARCH=amd64 go vet ./...
	GOOS=wasip1 GOARCH=wasm go build -o /dev/null ./cmd/playground
	go run github.com/rhysd/actionlint/cmd/actionlint@v1.7.12 .github/workflows/*.yml
	.ci/library
	go mod tidy -diff
	go mod verify

playground: $(PLAYGROUND) # build the site's WebAssembly, which build and dist embed

# sources.go has the only list of the playground's sources. Their folders count too, so that a deleted file is a change.
EMBEDDED := $(wildcard $(shell sed -n 's|^//go:embed ||p' sources.go))
$(PLAYGROUND): sources.go internal/playground/playground.go $(filter-out ./,$(dir $(EMBEDDED))) \
	$(shell find $(EMBEDDED) ! -name '*_test.go' ! -path '*/testdata*' ! -path '*[ :]*')
	CGO_ENABLED=0 GOOS= GOARCH= go run ./internal/playground/generate > $@.tmp
	mv $@.tmp $@

golden: ## rewrite the golden files; read the diff before you commit it
	go test ./reference/isr/mistakes ./reference/failover ./cases/tracks ./cases/isr ./cases/failover ./grader/report -update
	ISRGRADE_TIER=integration go test ./cases/play -run StoredQuizzes -update
	ISRGRADE_TIER=integration go test ./cmd/isrgrade/e2e -run DocumentsShow -update

CHROMIUM ?= chromium
SHOWN := accepted/leader.c accepted/leader.js accepted/leader.py run_time_error/null-pointer.c wrong_answer/no-second-branch.py \
	wrong_answer/shrink-at-limit.c wrong_answer/shrink-at-limit.py wrong_answer/described/five-classics.py
# Chromium refuses to start as root unless its sandbox is off.
screenshot: build # grade some example programs, and save the class page for docs/instructors/instructor.md
	rm -rf out/screenshot && mkdir -p out/screenshot/class
	n=0; for file in $(SHOWN); do n=$$((n + 1)); cp submissions/isr/$$file out/screenshot/class/student$$n.$${file##*.}; done
	$(BIN) starter c -o out/screenshot/class/student9.c
	$(BIN) batch --config '' out/screenshot/class -o out/screenshot/graded --title Replication; test $$? -eq 1
	$(CHROMIUM) --headless $$(test $$(id -u) -ne 0 || echo --no-sandbox) --disable-gpu --disable-quic --no-first-run --disable-sync \
		--disable-background-networking --disable-component-update --user-data-dir=out/screenshot/profile --hide-scrollbars --log-level=3 \
		--window-size=1200,1750 --screenshot=docs/pictures/class-page.png out/screenshot/graded/index.html

clean: ## remove what was built
	rm -rf bin out dist $(PLAYGROUND) $(PLAYGROUND).tmp

help-measure: ## list the measurements and benchmarks
	@$(call list-targets,bench/measure.mk)

include bench/measure.mk
