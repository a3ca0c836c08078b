# Stage 2: long-lived resources: the KMS key, secrets, images, domain and backups.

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
    key          = "core.tfstate"
    encrypt      = true
    use_lockfile = true
  }
}

variable "region" {
  type        = string
  description = "AWS region, such as eu-central-1; the same in all stages"
}

variable "domain" {
  type        = string
  description = "Host name of the portal. Passkeys are bound to it, and emails come from it"
}

variable "zone_id" {
  type        = string
  default     = null
  description = "Existing Route 53 zone for the domain; if unset, a new zone is created"
}

variable "redis_password_version" {
  type        = number
  default     = 1
  description = "Increment to rotate the Redis password"
}

provider "aws" {
  region = var.region
  default_tags {
    tags = { project = "postern" }
  }
}

data "aws_caller_identity" "current" {}

resource "aws_ecr_repository" "postern" {
  name                 = "postern"
  image_tag_mutability = "IMMUTABLE"
  encryption_configuration {
    encryption_type = "KMS"
    kms_key         = aws_kms_key.postern.arn
  }
  image_scanning_configuration {
    scan_on_push = true
  }
}

module "backups" {
  source                 = "../private-bucket"
  name                   = "postern-backups-${data.aws_caller_identity.current.account_id}-${var.region}"
  kms_key_arn            = aws_kms_key.postern.arn
  expire_days            = 30
  keep_old_versions_days = 30
}
