package com.example.demo;

@SpringBootApplication
public class LibraryApplication {
    @Value("${CATALOGUE_KEY}")
    private String key;
}
