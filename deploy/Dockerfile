# The image for kubernetes-job.yaml. README.md says how to build it.
FROM golang:1.27-trixie AS build
WORKDIR /src
COPY go.mod go.sum ./
RUN go mod download
COPY . .
ARG COMMIT=
RUN make install PREFIX=/usr/local COMMIT="$COMMIT"

FROM debian:trixie-slim
ARG PACKAGES="python3 nodejs default-jdk-headless gcc g++ libc6-dev rustc cargo make cmake"
RUN apt-get update \
 && apt-get install -y --no-install-recommends git $PACKAGES \
 && rm -rf /var/lib/apt/lists/* \
 && useradd --uid 1000 --create-home grader
COPY --from=build /usr/local/go /usr/local/go
# Submissions can run everything below /usr, and isrgrade knows the right answers, so only a link goes there.
COPY --from=build /usr/local/bin/isrgrade /opt/isrgrade/isrgrade
RUN ln -s /opt/isrgrade/isrgrade /usr/local/bin/isrgrade
ENV PATH=/usr/local/go/bin:$PATH
USER 1000
WORKDIR /home/grader
CMD ["isrgrade", "doctor"]
