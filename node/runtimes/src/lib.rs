//! Run a site's add-ons in a cage: containers and micro-VMs.
