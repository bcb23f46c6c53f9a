# The image for kubernetes.yaml, which says how to build it.
FROM gcc:16
WORKDIR /raftsim
COPY . .
RUN ./tools/quickstart && ninja -C build tools/raftsim-optimized
ENV RAFTSIM=build/tools/raftsim-optimized
