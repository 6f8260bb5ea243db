ARG BASE_IMAGE=eclipse-temurin:25-jre

FROM ${BASE_IMAGE} AS builder
USER 0
WORKDIR /builder
#if maven
ARG JAR_FILE=target/*.jar
#else
ARG JAR_FILE=build/libs/*.jar
#end
COPY ${JAR_FILE} operator.jar
RUN ["java", "-Djarmode=tools", "-jar", "operator.jar", "extract", "--destination", "extracted"]

FROM ${BASE_IMAGE}
USER 0
WORKDIR /operator
COPY --from=builder /builder/extracted/lib lib
COPY --from=builder /builder/extracted/operator.jar ./
COPY src/main/image/ ./
# The training run for the AOT cache. It creates all beans, but starts no operator and needs no cluster.
# Without cached adapters, the cache has no machine code for the CPU of the build machine.
RUN ["java", "@jvm.options", "@training.options", "-XX:+UseSerialGC", "-XX:-AOTRecordTraining", "-XX:-AOTAdapterCaching", "-Xlog:aot=error", "-XX:AOTCacheOutput=operator.aot", "-Dspring.context.exit=onRefresh", "-jar", "operator.jar"]
#if standalone
RUN ["install", "-d", "-o", "1000", "data"]
ENV DAVIT_SERVER_ADDRESS=0.0.0.0
#end
USER 1000
ENTRYPOINT ["java", "@jvm.options", "-XX:AOTCache=operator.aot", "-jar", "operator.jar"]
