//! Real directories and RADIUS clients.

mod directory;
mod directory_commands;
mod radius;
