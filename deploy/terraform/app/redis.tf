# The store: Valkey, which is Redis-compatible, with two replicas (docs/operate/stores.md).

resource "aws_elasticache_subnet_group" "postern" {
  name       = "postern"
  subnet_ids = [for subnet in aws_subnet.private : subnet.id]
}

resource "aws_elasticache_parameter_group" "postern" {
  name   = "postern-valkey8"
  family = "valkey8"
  # The default policy evicts records under memory pressure, so Postern refuses to start with it.
  parameter {
    name  = "maxmemory-policy"
    value = "noeviction"
  }
}

ephemeral "aws_secretsmanager_secret_version" "redis_password" {
  secret_id = local.core.secret_arns["redis-password"]
}

# Replaces the default user, which has no password and full access. The ACL is from docs/operate/stores.md.
resource "aws_elasticache_user" "postern" {
  user_id              = "postern"
  user_name            = "default"
  engine               = "valkey"
  access_string        = "on ~postern:* ~?????????????????????? &* +@all -@dangerous +info +role"
  passwords_wo         = ephemeral.aws_secretsmanager_secret_version.redis_password.secret_string
  passwords_wo_version = local.core.redis_password_version
}

resource "aws_elasticache_user_group" "postern" {
  user_group_id = "postern"
  engine        = "valkey"
  user_ids      = [aws_elasticache_user.postern.user_id]
}

resource "aws_elasticache_replication_group" "postern" {
  replication_group_id       = "postern"
  description                = "Store of Postern"
  engine                     = "valkey"
  engine_version             = "8.1"
  node_type                  = var.redis_node_type
  num_cache_clusters         = 3
  automatic_failover_enabled = true
  multi_az_enabled           = true
  parameter_group_name       = aws_elasticache_parameter_group.postern.name
  subnet_group_name          = aws_elasticache_subnet_group.postern.name
  security_group_ids         = [aws_security_group.redis.id]
  user_group_ids             = [aws_elasticache_user_group.postern.id]
  transit_encryption_enabled = true
  at_rest_encryption_enabled = true
  kms_key_id                 = local.core.key_arn
  snapshot_retention_limit   = 7
  # Apply changes at once. Otherwise they would wait for the maintenance window, although Terraform reports success.
  apply_immediately = true
}

# The whole URL is secret because it contains the password. It is never stored in state or plans.
resource "aws_secretsmanager_secret_version" "redis_url" {
  secret_id = local.core.secret_arns["redis-url"]
  secret_string_wo = join("", [
    "rediss://:${ephemeral.aws_secretsmanager_secret_version.redis_password.secret_string}",
    "@${aws_elasticache_replication_group.postern.primary_endpoint_address}:6379",
  ])
  secret_string_wo_version = local.core.redis_password_version
  # Rewrite the URL when Redis gets a new endpoint. Terraform cannot detect that by itself, because the URL is not in
  # its state.
  lifecycle {
    replace_triggered_by = [aws_elasticache_replication_group.postern.primary_endpoint_address]
  }
}
