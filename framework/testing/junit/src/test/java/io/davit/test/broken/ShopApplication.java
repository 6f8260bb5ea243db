package io.davit.test.broken;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Its operators are broken in ways that are often seen. */
@SpringBootApplication
class ShopApplication {}
