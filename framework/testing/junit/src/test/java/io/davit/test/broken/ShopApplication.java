package io.davit.test.broken;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/** An application whose operators have common bugs. */
@SpringBootApplication
class ShopApplication {}
