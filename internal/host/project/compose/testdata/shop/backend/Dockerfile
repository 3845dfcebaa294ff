FROM eclipse-temurin:21-jdk AS development
WORKDIR /app
COPY pom.xml mvnw ./

FROM development AS build
COPY src ./src
RUN ./mvnw package

FROM eclipse-temurin:21-jre
COPY --from=build /app/target/*.jar /app.jar
EXPOSE 8080
CMD ["java", "-jar", "/app.jar"]
