package io.davit.registry.admission;

import io.davit.model.GroupResource;
import io.davit.model.json.Json;
import io.davit.rbac.Action;
import io.davit.rbac.Authorizer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Requires permission to approve or sign a CertificateSigningRequest: the {@code approve} or {@code sign} verb on
 * {@code signers}, for the signer's name or for {@code domain/*}.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/certificate-signing-requests/#authorization">Authorization</a>
 */
public final class SignerAuthorization implements AdmissionPlugin {

    private static final String API_GROUP = "certificates.k8s.io";
    private static final GroupResource CSRS_RESOURCE = new GroupResource(API_GROUP, "certificatesigningrequests");

    private final Authorizer authorizer;
    private final String name;
    private final String subresource;
    private final String verb;

    private SignerAuthorization(Authorizer authorizer, String name, String subresource, String verb) {
        this.authorizer = authorizer;
        this.name = name;
        this.subresource = subresource;
        this.verb = verb;
    }

    public static SignerAuthorization forApproval(Authorizer authorizer) {
        return new SignerAuthorization(authorizer, "CertificateApproval", "approval", "approve");
    }

    public static SignerAuthorization forSigning(Authorizer authorizer) {
        return new SignerAuthorization(authorizer, "CertificateSigning", "status", "sign");
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void validate(Attributes attributes) {
        ObjectNode request = attributes.object();
        ObjectNode old = attributes.old();
        if (request == null
                || old == null
                || !attributes.target().subresource().equals(subresource)
                || !attributes.target().groupResource().equals(CSRS_RESOURCE)
                || (verb.equals("sign") && isUnchanged(request.path("status"), old.path("status")))) {
            return;
        }
        String signer = old.path("spec").path("signerName").asString("");
        if (!isAuthorized(attributes, signer) && !isAuthorized(attributes, signer.split("/", 2)[0] + "/*")) {
            throw attributes.forbidden(
                    "user not permitted to " + verb + " requests with signerName " + Json.quote(signer));
        }
    }

    private boolean isAuthorized(Attributes attributes, String signer) {
        return authorizer
                .decide(attributes.caller(), new Action.OnResource(verb, API_GROUP, "signers", "", "", signer))
                .allowed();
    }

    private static boolean isUnchanged(JsonNode status, JsonNode old) {
        return status.path("certificate").equals(old.path("certificate"))
                && status.path("conditions").equals(old.path("conditions"));
    }
}
