/** Spring Boot's auto-configuration of webhooks, with its properties. */
@NullMarked
package io.davit.webhook.boot;

import org.jspecify.annotations.NullMarked;
