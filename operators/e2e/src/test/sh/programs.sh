# Sourced: finds Kubernetes' programs. They come from the PATH, unless KUBERNETES_VERSION names a minor version that .ci/install has installed.
if [ -n "${KUBERNETES_VERSION:-}" ]; then
  PATH=${XDG_CACHE_HOME:-$HOME/.cache}/davit-ci/kubernetes-$KUBERNETES_VERSION/bin:$PATH
fi

require() {
  local program
  for program; do
    command -v "$program" >/dev/null || { echo "$program is not installed: see .ci/install" >&2; exit 1; }
  done
  [[ $(kube-apiserver --version) == "Kubernetes v${KUBERNETES_VERSION:-}"* ]] ||
    { echo "Kubernetes $KUBERNETES_VERSION is not installed: see .ci/install" >&2; exit 1; }
}
