package io.davit.app.up.flags;

import io.davit.apiserver.files.SavedText;
import io.davit.app.cli.Problem;
import io.davit.model.json.Json;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** One issuer of tokens, as kube-apiserver's older options name it. */
final class OidcOptions {

    @Option(
            names = "--oidc-issuer-url",
            paramLabel = "URL",
            description = "Lets in users with ID tokens of this issuer; --authentication-config says more of it.")
    private String issuer = "";

    @Option(names = "--oidc-client-id", paramLabel = "ID", description = "The client that the tokens must be for.")
    private String client = "";

    @Option(
            names = "--oidc-ca-file",
            paramLabel = "FILE",
            description = "Who certifies the issuer (default: as this machine).")
    private @Nullable Path authority;

    @Option(
            names = "--oidc-username-claim",
            paramLabel = "CLAIM",
            description = "The claim with the user's name (default: sub).")
    private String userClaim = "sub";

    @Option(
            names = "--oidc-username-prefix",
            paramLabel = "PREFIX",
            description = "Comes before it; - is none (default: the issuer's URL and #, none for the claim email).")
    private String userPrefix = "";

    @Option(names = "--oidc-groups-claim", paramLabel = "CLAIM", description = "The claim with the user's groups.")
    private String groupsClaim = "";

    @Option(names = "--oidc-groups-prefix", paramLabel = "PREFIX", description = "Comes before each group.")
    private String groupsPrefix = "";

    @Option(
            names = "--oidc-required-claim",
            paramLabel = "CLAIM=VALUE",
            description = "What tokens must have, too; may be repeated.")
    private Map<String, String> required = new LinkedHashMap<>();

    boolean areGiven() {
        return !issuer.isEmpty() || !client.isEmpty();
    }

    /** The same as an AuthenticationConfiguration. */
    String configuration() {
        if (issuer.isEmpty() || client.isEmpty()) {
            throw new Problem("--oidc-issuer-url and --oidc-client-id need each other");
        }
        ObjectNode root = Json.object()
                .put("apiVersion", "apiserver.config.k8s.io/v1")
                .put("kind", "AuthenticationConfiguration");
        ObjectNode entry = root.putArray("jwt").addObject();
        ObjectNode described = entry.putObject("issuer").put("url", issuer);
        described.putArray("audiences").add(client);
        if (authority != null) {
            described.put("certificateAuthority", SavedText.read("the file of --oidc-ca-file", authority));
        }
        ObjectNode mappings = entry.putObject("claimMappings");
        mappings.putObject("username").put("claim", userClaim).put("prefix", userPrefix());
        if (!groupsClaim.isEmpty()) {
            mappings.putObject("groups").put("claim", groupsClaim).put("prefix", groupsPrefix);
        }
        required.forEach((claim, value) -> entry.withArrayProperty("claimValidationRules")
                .addObject()
                .put("claim", claim)
                .put("requiredValue", value));
        return Json.text(root);
    }

    private String userPrefix() {
        if (userPrefix.isEmpty()) {
            return userClaim.equals("email") ? "" : issuer + "#";
        }
        return userPrefix.equals("-") ? "" : userPrefix;
    }
}
