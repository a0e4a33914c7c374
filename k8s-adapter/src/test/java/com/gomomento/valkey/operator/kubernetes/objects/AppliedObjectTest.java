package com.gomomento.valkey.operator.kubernetes.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.kubernetes.Fixtures;
import com.gomomento.valkey.operator.kubernetes.http.Json;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cluster that gave up its Service for a mere edit or for an added annotation would lose its clients. */
class AppliedObjectTest {
    private static final String HELM = "'f:metadata': {'f:annotations': {'f:meta.helm.sh/release-name': {}}}";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            true  | Apply  | 'f:spec': {'f:selector': {}}
            true  | Update | 'f:spec': {'f:selector': {}}, 'f:metadata': {'f:annotations': {'f:meta.helm.sh/release-name': {}}}
            true  | Apply  | 'f:data': {'f:uri': {}}
            true  | Apply  | 'f:stringData': {'f:password': {}}
            false | Update | 'f:spec': {'f:selector': {}}
            false | Update | 'f:data': {'f:uri': {}}
            false | Apply  | 'f:metadata': {'f:annotations': {'f:team': {}}}
            false | Apply  | 'f:data': {'f:theirs': {}}
            false | Apply  | 'f:data': {'f:password': {}}
            false | Apply  | 'f:spec': {'f:selector': {}}, 'f:metadata': {'f:ownerReferences': {}}
            false | Apply  | 'f:spec': {'f:selector': {}}, 'f:metadata': {'f:labels': {'f:app.kubernetes.io/managed-by': {}}}
            """)
    void onlyAnApplyOfAnotherManifestClaimsAnObject(boolean claimed, String operation, String fields)
            throws IOException {
        assertThat(object(operation, fields).isClaimed(Set.of("uri", "password")::contains))
                .isEqualTo(claimed);
    }

    /** Helm 3 keeps no manifest on the object, and its selector may have the cluster's name, too. */
    @Test
    void aMergedSelectorKeepsTheNameOfTheRelease() throws IOException {
        KubeObject patch = new KubeObject(
                object("Update", "'f:spec': {'f:selector': {}}, " + HELM).withoutOurs(Fixtures.declaration()));

        assertThat(patch.at("spec", "selector").fields()).containsOnlyKeys("app.kubernetes.io/managed-by");
        assertThat(patch.metadata().objects("ownerReferences"))
                .singleElement()
                .matches(owner -> owner.hasText("uid", "theirs"));
    }

    private static AppliedObject object(String operation, String fields) throws IOException {
        String json = """
                {'metadata': {
                   'labels': {'app.kubernetes.io/managed-by': 'valkey-operator'},
                   'ownerReferences': [{'uid': '%s'}, {'uid': 'theirs'}],
                   'managers': [
                     {'manager': 'valkey-operator', 'operation': 'Update', 'fieldsV1': {'f:data': {'f:password': {}}}},
                     {'manager': 'other', 'operation': '%s', 'fieldsV1': {%s}}]},
                 'spec': {'selector': {'app.kubernetes.io/name': 'shop', 'app.kubernetes.io/instance': 'orders',
                   'app.kubernetes.io/managed-by': 'valkey-operator'}},
                 'data': {'uri': 'a', 'password': 'b', 'theirs': 'c'}}
                """.formatted(Fixtures.declaration().uid(), operation, fields);
        KubeObject object = new KubeObject(Json.read(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8)));
        // Json.read skips the field under its real name.
        object.metadata()
                .fields()
                .put("managedFields", object.metadata().fields().getOrDefault("managers", ""));
        return new AppliedObject(object);
    }
}
