//! Run members' WebAssembly with fuel and without any power.
