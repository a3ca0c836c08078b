# Stage 3: the running portal. It can be destroyed and recreated, with accounts restored from a backup.

terraform {
  required_version = ">= 1.11"
  required_providers {
    aws = {
      source  = "hashicorp/aws"
      version = "~> 6.46"
    }
  }
  # Bucket and region are given to `terraform init`.
  backend "s3" {
    key          = "app.tfstate"
    encrypt      = true
    use_lockfile = true
  }
}

provider "aws" {
  region = var.region
  default_tags {
    tags = { project = "postern" }
  }
}

data "aws_caller_identity" "current" {}

data "terraform_remote_state" "core" {
  backend = "s3"
  config = {
    bucket = var.state_bucket
    key    = "core.tfstate"
    region = var.region
  }
}

locals {
  core = data.terraform_remote_state.core.outputs.app
}
