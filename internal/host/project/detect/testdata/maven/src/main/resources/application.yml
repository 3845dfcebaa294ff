server:
  port: ${SERVER_PORT:8090}
  servlet:
    context-path: /library
spring:
  datasource:
    url: jdbc:h2:mem:library
mail:
  host: ${MAIL_HOST}
