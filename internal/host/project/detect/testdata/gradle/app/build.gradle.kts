plugins {
    id("org.springframework.boot") version "4.0.1"
}

dependencies {
    implementation(project(":core"))
    implementation(libs.spring.boot.starter.actuator)
    // implementation("redis.clients:jedis:6.0.0")
    implementation("org.springframework.boot:spring-boot-starter-security")
}
