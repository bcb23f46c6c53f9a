# This image has raftsim with its kits for Python, Go and native servers, and gdb, git and make.
# tools/manual/install.md says how to build and use it.
FROM gcc:16
# The Go of this image is gccgo, which is too old, and would hide Debian's.
RUN rm /usr/local/bin/go /usr/local/bin/gofmt
COPY . /src/raftsim
RUN /src/raftsim/tools/dependencies install go hashicorp python native debugger git make && \
    /src/raftsim/tools/install && \
    rm -rf /var/lib/apt/lists/*
# A user without an account in the image needs a home too, for caches.
ENV HOME=/tmp
WORKDIR /work
CMD ["bash"]
