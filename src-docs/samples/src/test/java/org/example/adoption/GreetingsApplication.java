package org.example.adoption;

import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
class GreetingsApplication {}
