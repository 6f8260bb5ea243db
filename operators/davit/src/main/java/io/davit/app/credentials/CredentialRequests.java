package io.davit.app.credentials;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.davit.admin.client.RawApiClient;
import io.davit.admin.client.RawApiClient.ApiResponse;
import io.davit.app.cli.CommandException;
import io.davit.model.json.Json;
import io.davit.pki.KeyRequest;
import io.davit.pki.KubeconfigFile;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Has a running API server issue credentials. A private key never leaves this process.
 *
 * @param validity the lifetime to request, which the server may shorten
 * @see <a href="https://kubernetes.io/docs/tasks/tls/certificate-issue-client-csr/">Issue a Certificate for a Kubernetes API
 *     Client</a>
 */
record CredentialRequests(RawApiClient api, Duration validity) {

    private static final String CSR_PATH = "/apis/certificates.k8s.io/v1/certificatesigningrequests";
    private static final int SIGNING_TIMEOUT_SECONDS = 25;

    IssuedCredentials issue(Grantee grantee) {
        return switch (grantee) {
            case Grantee.User user -> requestCertificate(user);
            case Grantee.ServiceAccount account -> requestToken(account);
        };
    }

    private IssuedCredentials requestCertificate(Grantee.User user) {
        KeyRequest key = KeyRequest.of(user.name(), user.groups());
        ObjectNode request = object("certificates.k8s.io/v1", "CertificateSigningRequest");
        request.putObject("metadata").put("generateName", "davit-kubeconfig-");
        request.putObject("spec")
                .put("signerName", "kubernetes.io/kube-apiserver-client")
                .put("request", Base64.getEncoder().encodeToString(key.pem().getBytes(US_ASCII)))
                .put("expirationSeconds", validity.toSeconds())
                .putArray("usages")
                .add("digital signature")
                .add("client auth");
        ObjectNode created = require("request a certificate", api.create(CSR_PATH, request));
        String name = created.path("metadata").path("name").asString();
        created.putObject("status")
                .putArray("conditions")
                .addObject()
                .put("type", "Approved")
                .put("status", "True")
                .put("reason", "DavitKubeconfig");
        require("approve the certificate", api.update(CSR_PATH + "/" + name + "/approval", created));
        return IssuedCredentials.of(key.with(awaitCertificate(name)));
    }

    private byte[] awaitCertificate(String name) {
        for (JsonNode event : api.streamJson("%s?watch=true&fieldSelector=metadata.name%%3D%s&timeoutSeconds=%d"
                .formatted(CSR_PATH, name, SIGNING_TIMEOUT_SECONDS))) {
            JsonNode status = event.path("object").path("status");
            if (status.has("certificate")) {
                return Base64.getDecoder().decode(status.path("certificate").asString());
            }
            for (JsonNode condition : status.path("conditions")) {
                if (condition.path("type").asString().equals("Failed")) {
                    throw new CommandException("the certificate was not signed: "
                            + condition.path("message").asString(""));
                }
            }
        }
        throw new CommandException(api.server() + " has not signed the certificate: see kubectl describe csr " + name
                + ". If the server runs no signing controller, specify --data or --service-account");
    }

    private IssuedCredentials requestToken(Grantee.ServiceAccount account) {
        String accounts = "/api/v1/namespaces/" + account.namespace() + "/serviceaccounts";
        if (api.get(accounts + "/" + account.name()).code() == 404) {
            ObjectNode missing = object("v1", "ServiceAccount");
            missing.putObject("metadata").put("name", account.name());
            require("create the service account", api.create(accounts, missing));
        }
        ObjectNode request = object("authentication.k8s.io/v1", "TokenRequest");
        request.putObject("spec").put("expirationSeconds", validity.toSeconds());
        JsonNode status = require("request a token", api.create(accounts + "/" + account.name() + "/token", request))
                .path("status");
        return new IssuedCredentials(
                new KubeconfigFile.TokenUser(
                        account.userName(), status.path("token").asString()),
                Instant.parse(status.path("expirationTimestamp").asString()));
    }

    private static ObjectNode object(String apiVersion, String kind) {
        return Json.object().put("apiVersion", apiVersion).put("kind", kind);
    }

    private ObjectNode require(String action, ApiResponse response) {
        if (response.code() >= 300) {
            throw new CommandException("cannot " + action + " on " + api.server() + ": " + response.message());
        }
        return response.body();
    }
}
