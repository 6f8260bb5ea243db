/** Sources of the webhook serving certificate: memory, a shared Secret, or files. */
@NullMarked
package io.davit.webhook.certificate;

import org.jspecify.annotations.NullMarked;
