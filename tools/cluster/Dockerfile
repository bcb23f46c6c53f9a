# The image for kubernetes.yaml, which says how to build it.
FROM debian:12
WORKDIR /raftsim
COPY . .
RUN ./tools/quickstart && ninja -C build tools/raftsim-optimized
ENV RAFTSIM=build/tools/raftsim-optimized
