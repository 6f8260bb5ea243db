/** Where the webhooks' certificate comes from: this process, a Secret that all replicas share, or files. */
@NullMarked
package io.davit.webhook.certificate;

import org.jspecify.annotations.NullMarked;
