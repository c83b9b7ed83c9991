# An image of the harness. Build it in an unpacked release that includes Java (docs/install.md).
ARG BASE=debian:stable-slim
FROM $BASE
RUN apt-get update \
  && apt-get install -y --no-install-recommends iptables iproute2 fuse3 libfaketime \
  && rm -rf /var/lib/apt/lists/*
COPY . /opt/assay
ENV PATH=/opt/assay/bin:$PATH ASSAY_HOME=/opt/assay
CMD ["assay", "--help"]
