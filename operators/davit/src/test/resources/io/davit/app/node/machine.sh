#!/bin/sh
# machine.sh DIR NAME
# Prepares a machine for tests of real nodes. It is the first process of new network, mount, PID and UTS namespaces:
#   unshare --net --mount --uts --pid --fork --mount-proc sh machine.sh DIR NAME
# It prints "ready" and ends with its stdin; the kernel then removes every container, mount and rule in the namespaces.
# It leaves DIR/containerd.toml, and the images busybox and nginx, both made of the machine's static busybox:
# as OCI layouts DIR/images/NAME, and as a docker archive DIR/images/docker.tar.
set -eu
[ $$ = 1 ] || { echo "machine.sh must run in namespaces of its own" >&2; exit 1; }
dir=$1
echo "$2" >/proc/sys/kernel/hostname
mount -t tmpfs tmpfs /run
mount -t tmpfs tmpfs /var/lib
mount -t tmpfs tmpfs /var/log
mount --make-rshared /
ip link set lo up

mkdir -p "$dir/cni" "$dir/registries/docker.io" "$dir/images"
: >"$dir/resolv.conf"
echo "127.0.0.1 localhost $2" >"$dir/hosts"
for file in resolv.conf hosts; do
  [ ! -e "/etc/$file" ] || mount --bind "$dir/$file" "/etc/$file"
done
printf 'server = "http://127.0.0.1:5000"\n[host."http://127.0.0.1:5000"]\n' >"$dir/registries/docker.io/hosts.toml"
cat >"$dir/containerd.toml" <<END
version = 2
disabled_plugins = ["io.containerd.internal.v1.opt"]
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "docker.io/library/busybox:latest"
  restrict_oom_score_adj = true
  disable_apparmor = true
[plugins."io.containerd.grpc.v1.cri".cni]
  bin_dir = "/usr/lib/cni"
  conf_dir = "$dir/cni"
[plugins."io.containerd.grpc.v1.cri".registry]
  config_path = "$dir/registries"
END

cd "$dir/images"
mkdir -p root/bin root/tmp root/usr/share/nginx/html
chmod 1777 root/tmp
cp /bin/busybox root/bin/
/bin/busybox --list | grep -vx busybox | sed 's|^|/bin/|' | xargs sh -c 'for each; do ln -s busybox "root$each"; done' sh
echo 'it works' >root/usr/share/nginx/html/index.html
tar -C root -cf layer.tar .

digest() { sha256sum "$1" | cut -d' ' -f1; }

# blob LAYOUT FILE TYPE: stores the file, and prints its descriptor
blob() {
  cp "$2" "$1/blobs/sha256/$(digest "$2")"
  printf '{"mediaType":"application/vnd.oci.image.%s","digest":"sha256:%s","size":%s}' "$3" "$(digest "$2")" "$(wc -c <"$2")"
}

# image NAME COMMAND
image() {
  mkdir -p "$1/blobs/sha256"
  printf '{"architecture":"%s","os":"linux","config":{"Env":["PATH=/bin"],"Cmd":["sh","-c","%s"]},"rootfs":{"type":"layers","diff_ids":["sha256:%s"]}}' \
    "$(uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/')" "trap 'exit 0' TERM; $2 & wait" "$(digest layer.tar)" >"$1.json"
  printf '{"schemaVersion":2,"mediaType":"application/vnd.oci.image.manifest.v1+json","config":%s,"layers":[%s]}' \
    "$(blob "$1" "$1.json" config.v1+json)" "$(blob "$1" layer.tar layer.v1.tar)" >"$1.manifest"
  printf '{"schemaVersion":2,"manifests":[%s]}' "$(blob "$1" "$1.manifest" manifest.v1+json)" >"$1/index.json"
  echo '{"imageLayoutVersion":"1.0.0"}' >"$1/oci-layout"
}
image busybox 'sleep 2147483647'
image nginx 'httpd -f -p 80 -h /usr/share/nginx/html'
echo '[{"Config":"busybox.json","RepoTags":["busybox:latest","busybox:1"],"Layers":["layer.tar"]}]' >manifest.json
tar -cf docker.tar manifest.json busybox.json layer.tar

echo ready
# While the shell waits for cat, it also reaps the orphans of the PID namespace.
cat >/dev/null
exit 0
