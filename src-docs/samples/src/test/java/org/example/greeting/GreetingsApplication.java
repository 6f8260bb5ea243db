package org.example.greeting;

import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
class GreetingsApplication {}
