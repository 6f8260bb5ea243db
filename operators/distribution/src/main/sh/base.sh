# The base of every image: a JVM and the few Debian packages that it needs.

# jcmd and the flight recorder are included for performance troubleshooting.
make_runtime() {
  local modules=java.base,java.compiler,java.desktop,java.instrument,java.logging,java.management,java.naming,java.net.http,java.prefs,java.scripting
  modules+=,java.security.jgss,java.security.sasl,java.sql,java.xml,jdk.charsets,jdk.httpserver,jdk.jcmd,jdk.jfr,jdk.management,jdk.naming.dns,jdk.net
  modules+=,jdk.unsupported,jdk.zipfs
  "$JAVA_HOME/bin/jlink" --add-modules "$modules" --no-header-files --no-man-pages --strip-java-debug-attributes --output "$layers/runtime/$home/runtime"
  stamp "$layers/runtime"
}

# Unpacks packages into a layer, and records them where vulnerability scanners look in images without dpkg.
unpack() {
  local layer=$1 downloads package
  shift
  downloads=$(mktemp -d)
  chmod a+rwx "$downloads" # apt downloads as an unprivileged user
  (cd "$downloads" && apt-get download -qq "$@")
  mkdir -p "$layer/var/lib/dpkg/status.d"
  for package in "$downloads"/*.deb; do
    dpkg-deb --extract "$package" "$layer"
    dpkg-deb --field "$package" >"$layer/var/lib/dpkg/status.d/$(dpkg-deb --field "$package" Package)"
  done
  rm -rf "$downloads" "$layer"/usr/share/{man,lintian,gdb,gcc,menu,debianutils} "$layer"/usr/lib/*/gconv
  find "$layer/usr/share/doc" -mindepth 1 ! -type d ! -name copyright -delete
}

make_base() {
  local base=$layers/base loader
  unpack "$base" libc6 libgcc-s1 libstdc++6 zlib1g
  # Debian has merged /lib into /usr/lib, but programs still reference the dynamic loader at its old path.
  loader=$(ldd "$java" | sed -n 's|^[[:space:]]*\(/[^ ]*\) .*|\1|p')
  if [ ! -e "$base$loader" ] && [ ! -L "$base$loader" ]; then
    mkdir -p "$base${loader%/*}"
    ln -s "/usr$loader" "$base$loader"
  fi
  mkdir -p "$base/etc" "$base/tmp" "$base/home/davit"
  cp -L /etc/os-release "$base/etc/os-release"
  printf 'root:x:0:0:root:/root:/nonexistent\ndavit:x:1000:1000:Davit:/home/davit:/nonexistent\n' >"$base/etc/passwd"
  printf 'root:x:0:\ndavit:x:1000:\n' >"$base/etc/group"
  printf 'hosts: files dns\n' >"$base/etc/nsswitch.conf"
  # For the davit command, which is a script, and the data mover; the operators' images have no shell.
  unpack "$layers/shell" dash
  mkdir -p "$layers/shell/bin" "$layers/shell/var/lib/davit"
  [ -L "$layers/shell/bin/sh" ] || ln -s /usr/bin/dash "$layers/shell/bin/sh"
}

# restic, GNU tar, and the commands that the operators run beside them in a data mover pod.
make_data_mover() {
  local restic
  # Debian 12 has restic 0.14, which can neither resume a restore nor report it as JSON.
  if ! restic=$(command -v restic) || [[ $("$restic" version) != "restic 0.18."* ]]; then
    echo "The data mover image needs restic 0.18 on the PATH: use its official binary, or conda-forge's." >&2
    return 1
  fi
  unpack "$layers/data-mover" tar coreutils findutils libacl1 libattr1 libgmp10 libpcre2-8-0 libselinux1
  # The operator parses tar's messages, so they must not be translated.
  rm -rf "$layers/data-mover"/usr/share/{info,locale}
  install -D "$restic" "$layers/data-mover/usr/bin/restic"
  install -D -m 644 "$sources/restic.copyright" "$layers/data-mover/usr/share/doc/restic/copyright"
}
