package io.davit.apiserver.jwt;

import io.davit.model.json.Json;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * A single OpenID Connect issuer, as kube-apiserver's {@code --oidc-*} flags configure it.
 *
 * @param certificateAuthority the PEM certificates that verify the issuer; null for the system trust store
 */
public record OidcIssuerSettings(
        String issuerUrl,
        String clientId,
        @Nullable String certificateAuthority,
        String usernameClaim,
        String usernamePrefix,
        String groupsClaim,
        String groupsPrefix,
        Map<String, String> requiredClaims) {

    /** Returns the equivalent AuthenticationConfiguration. */
    public String toConfigurationJson() {
        ObjectNode root = Json.object()
                .put("apiVersion", "apiserver.config.k8s.io/v1")
                .put("kind", "AuthenticationConfiguration");
        ObjectNode entry = root.putArray("jwt").addObject();
        ObjectNode issuerNode = entry.putObject("issuer").put("url", issuerUrl);
        issuerNode.putArray("audiences").add(clientId);
        if (certificateAuthority != null) {
            issuerNode.put("certificateAuthority", certificateAuthority);
        }
        ObjectNode mappings = entry.putObject("claimMappings");
        mappings.putObject("username").put("claim", usernameClaim).put("prefix", effectiveUsernamePrefix());
        if (!groupsClaim.isEmpty()) {
            mappings.putObject("groups").put("claim", groupsClaim).put("prefix", groupsPrefix);
        }
        requiredClaims.forEach((claim, value) -> entry.withArrayProperty("claimValidationRules")
                .addObject()
                .put("claim", claim)
                .put("requiredValue", value));
        return Json.text(root);
    }

    private String effectiveUsernamePrefix() {
        if (usernamePrefix.isEmpty()) {
            return usernameClaim.equals("email") ? "" : issuerUrl + "#";
        }
        return usernamePrefix.equals("-") ? "" : usernamePrefix;
    }
}
