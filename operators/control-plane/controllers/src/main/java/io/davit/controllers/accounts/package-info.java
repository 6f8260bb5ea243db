/** What every namespace gets: a service account, and the certificate authority of the API server. */
@NullMarked
package io.davit.controllers.accounts;

import org.jspecify.annotations.NullMarked;
