# A Spring Boot application that Maven or the Gradle wrapper builds. pawskind copies the POMs or the Gradle files to
# .pawskind-build/manifests, so that the dependencies are only fetched again when those change.

# Java with the modules that applications use. Java 17 does not know the name zip-6.
FROM pawskind.invalid/base-maven AS jre
RUN compress=zip-6 && { jlink --list-plugins | grep -q zip- || compress=2; } \
    && jlink --strip-java-debug-attributes --no-header-files --no-man-pages --compress $compress \
      --generate-cds-archive --output /opt/jre \
      --add-modules java.se,jdk.charsets,jdk.crypto.ec,jdk.httpserver,jdk.jfr,jdk.localedata,jdk.management,jdk.management.agent,jdk.naming.dns,jdk.net,jdk.unsupported,jdk.zipfs \
    && rm /opt/jre/lib/server/classes_nocoops.jsa \
    && cp -L /etc/ssl/certs/java/cacerts /opt/jre/lib/security/cacerts

# Dependencies and plugins. The sources are missing, so the build can fail after it has fetched them.
FROM pawskind.invalid/base-maven AS dependencies
WORKDIR /build
# Maven runs for seconds, so the fast compiler pays. The first run archives Maven's classes for the later ones. Java 17
# cannot do that, and ignores the option.
ENV MAVEN_OPTS="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xlog:disable -XX:+IgnoreUnrecognizedVMOptions \
    -XX:+AutoCreateSharedArchive -XX:SharedArchiveFile=/root/maven.jsa"
COPY .pawskind-build/manifests/ ./
ARG OPTIONS=
RUN if [ -f pom.xml ]; then \
      mvn -B -q -fae package -Dmaven.test.skip -Dspring-boot.repackage.skip $OPTIONS > /dev/null || true; \
    else \
      sh ./gradlew --no-daemon --quiet bootJar > /dev/null 2>&1 || true; \
    fi

FROM dependencies AS build
COPY . .
ARG MODULE=.
RUN sh .pawskind-build/build "$MODULE" $OPTIONS

FROM debian:trixie-slim
# Libraries for fonts, which PDF files, spreadsheets and pictures need.
RUN apt-get update \
    && apt-get install -y --no-install-recommends -o DPkg::Options::=--force-unsafe-io \
       fontconfig fonts-dejavu-core libfreetype6 libharfbuzz0b libjpeg62-turbo liblcms2-2 \
    && apt-get clean \
    && rm -rf /var/lib/apt/lists/* /var/cache/debconf/* /var/cache/apt/*.bin /var/log/* /usr/share/doc/* \
    && echo 'app:x:10001:10001::/tmp:/bin/sh' >> /etc/passwd \
    && install -d -o 10001 -g 10001 /app
COPY --from=jre /opt/jre /opt/java
COPY --from=build /output/lib /app/lib
COPY --from=build /output/app.?ar /output/start /app/
# Applications write relative files such as logs/app.log. In the cluster, only this folder is writable.
WORKDIR /tmp
USER 10001:10001
ENV JAVA_HOME=/opt/java PATH=/opt/java/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
ARG PORT=8080
EXPOSE $PORT
ENTRYPOINT ["/app/start"]
