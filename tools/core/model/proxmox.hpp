#pragma once

#include <string>

#include "model/secret.hpp"

namespace pgmahout::model {

/// The Proxmox VE cluster on which the controller makes the nodes. No node learns of it.
struct Proxmox {
  std::string url;          ///< https://HOST:PORT; empty: the machines exist already
  Secret token;             ///< USER@REALM!NAME=SECRET
  std::string fingerprint;  ///< SHA-256 of its certificate, as pairs of digits with colons
  std::string authorities;  ///< PEM; used without a fingerprint. Empty: the system's
  std::string mark;         ///< tells this cluster's VMs from all others
  std::string pool;
  std::string storage;
  std::string bridge;
  int vlan = 0;  ///< 0: untagged
  std::string gateway;
  std::string name_server;
  std::string image;  ///< URL of a cloud image
  std::string image_checksum;
  std::string image_storage;

  [[nodiscard]] bool wanted() const { return !url.empty(); }
  /// USER@REALM!NAME, which is no secret.
  [[nodiscard]] std::string token_id() const {
    return token.reveal().substr(0, token.reveal().find('='));
  }
};

/// The virtual machine of a node.
struct WantedVm {
  std::string host;     ///< a Proxmox node; empty: any
  int id = 0;           ///< 0: the next free one
  int template_id = 0;  ///< 0: it is made from the cloud image
  int cores = 0;
  int memory_mb = 0;
  int disk_gb = 0;
};

}  // namespace pgmahout::model
