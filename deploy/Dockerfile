# The image for kubernetes-job.yaml. README.md says how to build it.
FROM golang:1.27-trixie AS build
WORKDIR /src
COPY go.mod go.sum ./
RUN go mod download
COPY . .
ARG COMMIT=
RUN make install PREFIX=/usr/local COMMIT="$COMMIT"

FROM debian:trixie-slim
# A name with a capital letter is one of versions.txt, and any other is a package of Debian.
ARG PACKAGES="Python Node.js Java GCC CMake Rust"
COPY runner/toolchain/versions /tmp/versions
RUN apt-get update \
 && apt-get install -y --no-install-recommends ca-certificates curl git $(printf '%s\n' $PACKAGES | sed '/^[A-Z]/d') \
 && bash /tmp/versions/install.sh /opt/languages $(printf '%s\n' $PACKAGES | sed '/^[A-Z]/!d') \
 && rm -rf /var/lib/apt/lists/* /tmp/versions \
 && useradd --uid 1000 --create-home grader
COPY --from=build /usr/local/go /usr/local/go
# Submissions can run everything below /usr, and isrgrade knows the right answers, so only a link goes there.
COPY --from=build /usr/local/bin/isrgrade /opt/isrgrade/isrgrade
RUN ln -s /opt/isrgrade/isrgrade /usr/local/bin/isrgrade
ENV PATH=/opt/languages/bin:/usr/local/go/bin:$PATH
USER 1000
WORKDIR /home/grader
CMD ["isrgrade", "doctor"]
