/** What the API server is told of the webhooks: which there are, where they answer, and whom to trust. */
@NullMarked
package io.davit.webhook.registration;

import org.jspecify.annotations.NullMarked;
