package com.gomomento.valkey.operator.mover.store;

import com.gomomento.valkey.operator.core.backup.Store.Encryption;
import com.gomomento.valkey.operator.mover.task.StoreSpec;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Objects in a bucket of S3, or of a store that is compatible with it. */
final class S3Store implements Store {
    private final StoreSpec.S3 spec;
    private final S3Client client;
    private final S3Calls calls;

    S3Store(StoreSpec.S3 spec) {
        this.spec = spec;
        this.client = S3Clients.of(spec);
        this.calls = new S3Calls(spec);
    }

    S3Client client() {
        return client;
    }

    /** Begins a request that writes a whole object. */
    PutObjectRequest.Builder put(String path) {
        return PutObjectRequest.builder()
                .bucket(bucket())
                .key(key(path))
                .serverSideEncryption(
                        spec.place().encryption().map(Encryption::algorithm).orElse(null))
                .ssekmsKeyId(
                        spec.place().encryption().flatMap(Encryption::kmsKeyId).orElse(null));
    }

    /** Begins an upload in parts, and returns its id. */
    String beginUpload(String path) {
        return call(
                "written",
                path,
                () -> client.createMultipartUpload(create -> create.bucket(bucket())
                                .key(key(path))
                                .serverSideEncryption(spec.place()
                                        .encryption()
                                        .map(Encryption::algorithm)
                                        .orElse(null))
                                .ssekmsKeyId(spec.place()
                                        .encryption()
                                        .flatMap(Encryption::kmsKeyId)
                                        .orElse(null)))
                        .uploadId());
    }

    String bucket() {
        return spec.place().bucket();
    }

    String key(String path) {
        return StoreLimits.below(
                spec.place().prefix().isEmpty() ? path : spec.place().prefix() + "/" + path);
    }

    @Override
    public String location(String path) {
        return "s3://" + bucket() + "/" + key(path);
    }

    @Override
    public OptionalLong size(String path) {
        return call("read", path, () -> {
            try {
                return OptionalLong.of(
                        client.headObject(head -> head.bucket(bucket()).key(key(path)))
                                .contentLength());
            } catch (S3Exception e) {
                // The answer to HEAD has no body, so a missing bucket looks like a missing key.
                Optional<S3Download> download = S3Download.open(this, path);
                download.ifPresent(S3Download::close);
                return download.map(found -> OptionalLong.of(found.size())).orElse(OptionalLong.empty());
            }
        });
    }

    @Override
    public InputStream read(String path) {
        return call("read", path, () -> S3Download.open(this, path))
                .orElseThrow(() -> StoreLimits.missing(location(path)));
    }

    @Override
    public Optional<byte[]> readSmall(String path) {
        return call("read", path, () -> S3Download.open(this, path)).map(download -> {
            try (download) {
                return StoreLimits.readSmall(download, location(path));
            } catch (IOException e) {
                throw failure("read", path, e);
            }
        });
    }

    @Override
    public Upload upload(String path, long expectedBytes) {
        return new S3Upload(this, path, expectedBytes);
    }

    @Override
    public boolean create(String path, byte[] content, String draft) {
        PutObjectRequest put = put(path)
                .contentType(path.endsWith(".json") ? "application/json" : "application/octet-stream")
                .contentMD5(S3Upload.md5(content, content.length))
                .build();
        return call("written", path, () -> {
            try {
                client.putObject(put.toBuilder().ifNoneMatch("*").build(), RequestBody.fromBytes(content));
                return true;
            } catch (S3Exception e) {
                boolean knowsNoCondition =
                        e.statusCode() == 501 || S3Errors.code(e).equals("NotImplemented");
                if (e.statusCode() != 412 && !knowsNoCondition) {
                    throw e;
                }
                // A request whose answer was lost is repeated, so the file may be this one.
                Optional<byte[]> there = readSmall(path);
                if (there.isEmpty() && knowsNoCondition) {
                    client.putObject(put, RequestBody.fromBytes(content));
                    return true;
                }
                return Arrays.equals(there.orElseThrow(() -> e), content);
            }
        });
    }

    @Override
    public List<String> list(String folder, String start) {
        String base = prefixOf(folder);
        return call(
                "listed",
                folder,
                () ->
                        client
                                .listObjectsV2Paginator(
                                        list -> list.bucket(bucket()).prefix(base + start))
                                .contents()
                                .stream()
                                .filter(object -> isIn(object.key(), base, start))
                                .map(object -> object.key().substring(base.length()))
                                .toList());
    }

    @Override
    public List<String> folders(String parent) {
        String base = prefixOf(parent);
        return call(
                "listed",
                parent,
                () -> client
                        .listObjectsV2Paginator(
                                list -> list.bucket(bucket()).prefix(base).delimiter("/"))
                        .commonPrefixes()
                        .stream()
                        .map(folder -> folder.prefix()
                                .substring(base.length(), folder.prefix().length() - 1))
                        .toList());
    }

    @Override
    public List<Unfinished> unfinished(String folder, String start) {
        String base = prefixOf(folder);
        return call(
                "searched for unfinished uploads",
                folder,
                () ->
                        client
                                .listMultipartUploadsPaginator(
                                        list -> list.bucket(bucket()).prefix(base + start))
                                .uploads()
                                .stream()
                                .filter(upload -> isIn(upload.key(), base, start))
                                .map(upload -> {
                                    String name = upload.key().substring(base.length());
                                    return new Unfinished(name, () -> abort(folder + "/" + name, upload.uploadId()));
                                })
                                .toList());
    }

    /** Returns what the keys of a folder's files begin with. */
    private String prefixOf(String folder) {
        String key = key(folder);
        return key.isEmpty() ? "" : key + "/";
    }

    private static boolean isIn(String key, String base, String start) {
        return key.startsWith(base + start) && key.indexOf('/', base.length()) < 0;
    }

    void abort(String path, String uploadId) {
        unlessGone(
                "aborted",
                path,
                () -> client.abortMultipartUpload(
                        abort -> abort.bucket(bucket()).key(key(path)).uploadId(uploadId)));
    }

    @Override
    public void delete(String path) {
        unlessGone(
                "deleted",
                path,
                () -> client.deleteObject(delete -> delete.bucket(bucket()).key(key(path))));
    }

    private void unlessGone(String verb, String path, Runnable request) {
        call(verb, path, () -> {
            try {
                request.run();
            } catch (S3Exception e) {
                if (!List.of("NoSuchKey", "NoSuchUpload").contains(S3Errors.code(e))) {
                    throw e;
                }
            }
            return true;
        });
    }

    @Override
    public void deleteIfEmpty(String folder) {
        // S3 has no folders.
    }

    @Override
    public void close() {
        client.close();
    }

    <T> T call(String verb, String path, Supplier<T> request) {
        return calls.call(location(path) + " can't be " + verb, request);
    }

    StoreFailure failure(String verb, String path, Exception e) {
        return S3Errors.failure(spec, location(path) + " can't be " + verb, e);
    }
}
