# A one-off task that restores a backup from the bucket. See README.md.

resource "aws_ecs_task_definition" "restore" {
  #checkov:skip=CKV_AWS_336:The download writes temporary files, runs for a moment and cannot change the scheduled backups
  family                   = "postern-restore"
  requires_compatibilities = ["FARGATE"]
  network_mode             = "awsvpc"
  cpu                      = 1024
  memory                   = 2048
  execution_role_arn       = aws_iam_role.start.arn
  task_role_arn            = aws_iam_role.restore.arn
  container_definitions = jsonencode([
    {
      name             = "download"
      image            = "public.ecr.aws/aws-cli/aws-cli:2.27.0"
      essential        = false
      command          = ["s3", "sync", "s3://${local.core.backups_name}", "/backup", "--exclude=*", "--include=PATTERN"]
      mountPoints      = [{ sourceVolume = "backup", containerPath = "/backup" }]
      environment      = [{ name = "AWS_REGION", value = var.region }]
      logConfiguration = local.container.logConfiguration
    },
    merge(local.container, {
      command   = ["restore", "/backup", "--replace"]
      dependsOn = [{ containerName = "download", condition = "SUCCESS" }]
      mountPoints = [
        { sourceVolume = "backup", containerPath = "/backup", readOnly = true },
        { sourceVolume = "data", containerPath = local.data },
      ]
    }),
  ])
  # Both volumes share Fargate's 20 GiB of disk. The restore's temporary file is in "data".
  volume {
    name = "backup"
  }
  volume {
    name = "data"
  }
}

resource "aws_iam_role" "restore" {
  name               = "postern-restore"
  assume_role_policy = data.aws_iam_policy_document.tasks.json
}

data "aws_iam_policy_document" "restore" {
  statement {
    actions   = ["s3:ListBucket"]
    resources = [local.core.backups_arn]
  }
  statement {
    actions   = ["s3:GetObject"]
    resources = ["${local.core.backups_arn}/*"]
  }
  statement {
    actions   = ["s3:PutObject", "s3:AbortMultipartUpload"]
    resources = ["${local.core.backups_arn}/before-restore/*"]
  }
  statement {
    actions   = ["kms:GenerateDataKey", "kms:Decrypt"]
    resources = [local.core.key_arn]
  }
}

resource "aws_iam_role_policy" "restore" {
  name   = "read-backups"
  role   = aws_iam_role.restore.id
  policy = data.aws_iam_policy_document.restore.json
}
