# Alarms by email.

resource "aws_sns_topic" "alarms" {
  name              = "postern-alarms"
  kms_master_key_id = local.core.key_arn
}

# The recipient must confirm the subscription.
resource "aws_sns_topic_subscription" "alarms" {
  topic_arn = aws_sns_topic.alarms.arn
  protocol  = "email"
  endpoint  = var.alarm_email
}

locals {
  balancer = { LoadBalancer = aws_lb.portal.arn_suffix }
  targets  = merge(local.balancer, { TargetGroup = aws_lb_target_group.portal.arn_suffix })

  # An alarm fires when the value exceeds `over` for one five-minute period, or for `periods` of them.
  alarms = {
    errors-of-portal = {
      description = "Postern returned 5xx: check the log group /postern"
      metric      = ["AWS/ApplicationELB", "HTTPCode_Target_5XX_Count", "Sum"]
      dimensions  = local.targets
      over        = 10
    }
    errors-of-balancer = {
      description = "The load balancer returned 5xx: no task was reachable, or one timed out"
      metric      = ["AWS/ApplicationELB", "HTTPCode_ELB_5XX_Count", "Sum"]
      dimensions  = local.balancer
      over        = 10
    }
    unhealthy-tasks = {
      description = "A task is unhealthy or none is running: check /readyz and the log"
      metric      = ["AWS/ApplicationELB", "UnHealthyHostCount", "Maximum"]
      dimensions  = local.targets
      over        = 0
      periods     = 2
      missing     = "breaching"
    }
    redis-memory-1 = {
      description = "Redis is nearly full. When it is, nobody can sign in: choose a larger redis_node_type"
      metric      = ["AWS/ElastiCache", "DatabaseMemoryUsagePercentage", "Maximum"]
      dimensions  = { CacheClusterId = "${aws_elasticache_replication_group.postern.id}-001" }
      over        = 75
    }
    redis-memory-2 = {
      description = "As redis-memory-1, for the second node"
      metric      = ["AWS/ElastiCache", "DatabaseMemoryUsagePercentage", "Maximum"]
      dimensions  = { CacheClusterId = "${aws_elasticache_replication_group.postern.id}-002" }
      over        = 75
    }
    redis-memory-3 = {
      description = "As redis-memory-1, for the third node"
      metric      = ["AWS/ElastiCache", "DatabaseMemoryUsagePercentage", "Maximum"]
      dimensions  = { CacheClusterId = "${aws_elasticache_replication_group.postern.id}-003" }
      over        = 75
    }
    failed-emails = {
      description = "Emails cannot be delivered, or were rejected: search for postern::mail in the log"
      metric      = ["Postern", "FailedEmails", "Sum"]
      over        = 0
    }
    logged-errors = {
      description = "Postern logged an error, such as a failed backup: search for ERROR in the log"
      metric      = ["Postern", "LoggedErrors", "Sum"]
      over        = 0
    }
    returned-emails = {
      description = "The bounce rate is over 4%. AWS reviews an account at 5%, and pauses sending at 10%"
      metric      = ["AWS/SES", "Reputation.BounceRate", "Maximum"]
      over        = 0.04
    }
  }
}

resource "aws_cloudwatch_metric_alarm" "postern" {
  for_each            = local.alarms
  alarm_name          = "postern-${each.key}"
  alarm_description   = each.value.description
  namespace           = each.value.metric[0]
  metric_name         = each.value.metric[1]
  statistic           = each.value.metric[2]
  dimensions          = try(each.value.dimensions, null)
  comparison_operator = "GreaterThanThreshold"
  threshold           = each.value.over
  period              = 300
  evaluation_periods  = try(each.value.periods, 1)
  treat_missing_data  = try(each.value.missing, "notBreaching")
  alarm_actions       = [aws_sns_topic.alarms.arn]
  ok_actions          = [aws_sns_topic.alarms.arn]
}

resource "aws_cloudwatch_log_metric_filter" "portal" {
  for_each = {
    FailedEmails = "{ $.target = \"postern::mail*\" && ($.level = \"WARN\" || $.level = \"ERROR\") }"
    LoggedErrors = "{ $.level = \"ERROR\" }"
  }
  name           = each.key
  log_group_name = aws_cloudwatch_log_group.portal.name
  pattern        = each.value
  metric_transformation {
    namespace = "Postern"
    name      = each.key
    value     = "1"
  }
}
