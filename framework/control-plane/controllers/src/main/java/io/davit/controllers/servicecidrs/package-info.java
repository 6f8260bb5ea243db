/** The lifecycle of ServiceCIDRs, the ranges from which Services get their cluster IPs. */
@NullMarked
package io.davit.controllers.servicecidrs;

import org.jspecify.annotations.NullMarked;
