# The portal on Fargate.

locals {
  port  = 3000
  data  = "/data"
  image = "${local.core.registry_url}:${var.image_tag}"

  environment = merge({
    POSTERN_ADDRESS         = "0.0.0.0:${local.port}"
    POSTERN_PUBLIC_ORIGIN   = "https://${local.core.domain}"
    POSTERN_DATA_DIR        = local.data
    POSTERN_TRUSTED_PROXIES = join(",", [for subnet in aws_subnet.public : subnet.cidr_block])
    POSTERN_MAIL_FROM       = "Postern <postern@${local.core.domain}>"
    # Each write waits for one of the two replicas, so that either replica can fail.
    POSTERN_REDIS_WAIT_REPLICAS = "1"
    # ElastiCache has no append-only file. It replaces a failed primary with a replica.
    POSTERN_REDIS_DURABLE = "true"
    # Only backups survive the loss of all nodes. The bucket retains old ones.
    POSTERN_BACKUP_DIR    = "${local.data}/backups"
    POSTERN_BACKUP_BUCKET = "s3://${local.core.backups_name}"
    POSTERN_BACKUP_EVERY  = "1"
    POSTERN_BACKUP_KEEP   = "2"
    AWS_REGION            = var.region
    # The same strict settings that `postern init` writes: people need an invitation and a second factor.
    POSTERN_SIGN_UP               = "closed"
    POSTERN_REQUIRE_SECOND_FACTOR = "true"
    POSTERN_FEATURES_WALKTHROUGH  = "off"
    POSTERN_FEATURES_VAULT        = "accounts"
    POSTERN_FEATURES_QUORUM       = "accounts"
    POSTERN_FEATURES_MFA_API      = "accounts"
  }, var.settings)

  secrets = {
    POSTERN_MASTER_KEY = "master-key"
    POSTERN_REDIS_URL  = "redis-url"
    POSTERN_SMTP_URL   = "smtp-url"
  }

  # Shared by the service and the restore task.
  container = {
    name                   = "postern"
    image                  = local.image
    essential              = true
    readonlyRootFilesystem = true
    linuxParameters        = { capabilities = { drop = ["ALL"] } }
    environment            = [for name, value in local.environment : { name = name, value = value }]
    secrets = [
      for name, secret in local.secrets : { name = name, valueFrom = local.core.secret_arns[secret] }
    ]
    # When Postern stops, it waits up to 10 seconds for requests in progress, and then up to 10 seconds for emails.
    stopTimeout = 30
    healthCheck = { command = ["CMD", "postern", "health"] }
    logConfiguration = {
      logDriver = "awslogs"
      options = {
        awslogs-group         = aws_cloudwatch_log_group.portal.name
        awslogs-region        = var.region
        awslogs-stream-prefix = "portal"
        mode                  = "non-blocking"
      }
    }
  }
}

resource "aws_cloudwatch_log_group" "portal" {
  #checkov:skip=CKV_AWS_338:The log contains IP addresses, which should not be retained for a year
  name              = "/postern"
  retention_in_days = 90
  kms_key_id        = local.core.key_arn
}

resource "aws_ecs_cluster" "postern" {
  #checkov:skip=CKV_AWS_65:Container Insights costs extra, and the alarms do not need it
  name = "postern"
}

resource "aws_ecs_task_definition" "portal" {
  family                   = "postern"
  requires_compatibilities = ["FARGATE"]
  network_mode             = "awsvpc"
  cpu                      = 512
  memory                   = 1024
  execution_role_arn       = aws_iam_role.start.arn
  task_role_arn            = aws_iam_role.portal.arn
  container_definitions = jsonencode([merge(local.container, {
    portMappings = [{ containerPort = local.port }]
    mountPoints  = [{ sourceVolume = "data", containerPath = local.data }]
  })])
  # This volume disappears with the task. It inherits its owner from the VOLUME directory in the Dockerfile.
  volume {
    name = "data"
  }
}

resource "aws_ecs_service" "portal" {
  # Health checks run only once a listener uses the target group, and Postern needs the Redis URL.
  depends_on = [aws_lb_listener.https, aws_secretsmanager_secret_version.redis_url, aws_iam_role_policy.start]

  name                              = "postern"
  cluster                           = aws_ecs_cluster.postern.id
  task_definition                   = aws_ecs_task_definition.portal.arn
  launch_type                       = "FARGATE"
  desired_count                     = var.tasks
  availability_zone_rebalancing     = "ENABLED"
  health_check_grace_period_seconds = 60

  # Old tasks stop only when the new tasks are healthy. If they never are, the deployment rolls back and `apply` fails.
  deployment_minimum_healthy_percent = 100
  deployment_maximum_percent         = 200
  wait_for_steady_state              = true
  deployment_circuit_breaker {
    enable   = true
    rollback = true
  }

  network_configuration {
    subnets         = [for subnet in aws_subnet.private : subnet.id]
    security_groups = [aws_security_group.portal.id]
  }
  load_balancer {
    target_group_arn = aws_lb_target_group.portal.arn
    container_name   = local.container.name
    container_port   = local.port
  }
}
