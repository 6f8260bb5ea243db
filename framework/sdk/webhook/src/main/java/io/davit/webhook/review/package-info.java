/** What the API server asks webhooks, and how beans' methods answer: JSON in, JSON out. */
@NullMarked
package io.davit.webhook.review;

import org.jspecify.annotations.NullMarked;
