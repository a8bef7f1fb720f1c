apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
podPidsLimit: 4096
# All pods together leave these to K3s. The kubelet subtracts them from the machine's limit when it starts.
systemReserved: {pid: "4096"}
